#!/bin/sh
# Runs Taizhang with the Python and PostgreSQL of this folder. It needs only a POSIX shell and writes nothing here.
set -eu

machine=@MACHINE@
oldest_glibc=@GLIBC@

refuse() {
    printf '%s\n' "$@" >&2
    exit 1
}

# Links are resolved, so that a running service stays with its version when /opt/taizhang is pointed at the next one.
launcher=$(readlink -f -- "$0")
top=${launcher%/*}
runtime=$top/runtime
python=$runtime/bin/python3

if [ "$(uname -m)" != "$machine" ]; then
    refuse "本安装包用于 $machine 处理器，而本机是 $(uname -m)，请换用对应的安装包或服务器。" \
        "This bundle is for $machine processors, but this machine has $(uname -m); use another bundle or server."
fi

# NumPy and Arrow need SSE4.2, which the default processor of some virtual machines hides.
if [ "$machine" = x86_64 ] && [ -r /proc/cpuinfo ] && ! grep -q sse4_2 /proc/cpuinfo; then
    refuse "本机处理器不支持 SSE4.2 指令，如果是虚拟机，请让云平台管理员把 CPU 模式改为 host-model。" \
        "This processor lacks SSE4.2; if this is a virtual machine, have its CPU mode changed to host-model."
fi

# Settings for other software on this machine must not reach this Python or the processes that it starts.
unset LD_LIBRARY_PATH PYTHONHOME PYTHONPATH PYTHONPLATLIBDIR PYTHONPYCACHEPREFIX PYTHONOPTIMIZE PYTHONINSPECT
unset PYTHONWARNINGS PYTHONIOENCODING PYTHONEXECUTABLE DJANGO_SETTINGS_MODULE
export PYTHONNOUSERSITE=1 PYTHONSAFEPATH=1 PYTHONDONTWRITEBYTECODE=1 PYTHONUTF8=1 PATH

if ! glibc=$("$python" -Sc 'import os; print(os.confstr("CS_GNU_LIBC_VERSION"))'); then
    refuse "无法运行 $python：请确认系统的 glibc 不低于 $oldest_glibc，安装包已完整解压，且所在磁盘和安全策略允许运行程序。" \
        "Cannot run $python: it needs glibc $oldest_glibc or later, the whole bundle, and permission to run programs here."
fi

minor=${glibc#*.}
if [ "${minor%%.*}" -lt "${oldest_glibc#*.}" ]; then
    refuse "本安装包需要 glibc $oldest_glibc 或更高版本，而本机是 $glibc，请换用较新的操作系统。" \
        "This bundle needs glibc $oldest_glibc or later, but this machine has $glibc; use a newer operating system."
fi

# Files are always read as UTF-8, but a terminal gets the encoding that it expects.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
    *.[Gg][Bb]*) export PYTHONIOENCODING=gb18030 ;;
esac

export TZDIR="$runtime/share/zoneinfo" PYTHONTZPATH="$runtime/share/zoneinfo"
export TERMINFO_DIRS="${TERMINFO_DIRS:-/etc/terminfo:/lib/terminfo:/usr/share/terminfo}"

# The system's certificate authorities come first, because an operator adds the local ones there.
for authorities in /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/certs/ca-certificates.crt "$runtime/ssl/cacert.pem"; do
    if [ -r "$authorities" ]; then
        export SSL_CERT_FILE="${SSL_CERT_FILE:-$authorities}"
        break
    fi
done

exec "$python" -m taizhang.config.cli "$@"
