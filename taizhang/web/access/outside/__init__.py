"""Signing in through WeCom, DingTalk, Feishu or an office's own OpenID Connect provider, beside the password."""
