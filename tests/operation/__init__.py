"""Installing, serving and upgrading Taizhang, and the commands of its developers."""
