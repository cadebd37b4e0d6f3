# Another machine: the files of this one with changes that are thrown away, a network and processes of its own.
# $1 is the folder with the packages, the rest are scripts that run there in one shell. Needs root.
set -e
there=$(mktemp -d)
mount -t tmpfs tmpfs "$there"
mkdir "$there/changes" "$there/work" "$there/root"
mount -t overlay overlay -o "lowerdir=/,upperdir=$there/changes,workdir=$there/work" "$there/root"
mount -t proc proc "$there/root/proc"
mount --rbind /dev "$there/root/dev"
mount -t tmpfs tmpfs "$there/root/tmp"
chmod 1777 "$there/root/tmp"
mkdir "$there/root/packages"
mount --bind "$1" "$there/root/packages"
ip link set lo up
cat "${@:2}" > "$there/root/tmp/script.sh"
exec chroot "$there/root" env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root \
  JAVA_HOME="$JAVA_HOME" bash -e /tmp/script.sh
