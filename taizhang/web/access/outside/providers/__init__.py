"""One file a service, each with a class `Provider`; `registry.load_provider` imports it by its key.

allauth ships none for WeCom. Its DingTalk and Feishu check no company, and its OpenID Connect sends no nonce.
"""
