# Follows docs/operate/production.md, which comes on standard input, on four hosts with files and a network of their own.
# ssh and scp enter a host directly, and a stand-in for systemctl does what the unit says.
mkdir /tmp/operator /tmp/steps
awk '/^## / { step = sprintf("/tmp/steps/%02d %s", ++count, substr($0, 4)) }
  /^```/ { code = ($0 == "```sh"); next }
  code { print > step }'
exec < /dev/null

sudo() { "$@"; }
# AOT caches and the optimizing compiler would cost these short-lived nodes more than they save; debian.sh covers both.
ssh() {
  nsenter --net="/tmp/$1/net" chroot "/tmp/$1/root" \
    env -i PATH="$PATH" HOME=/root ATTUNE_NO_CDS=1 ATTUNE_JAVA_OPTS=-XX:TieredStopAtLevel=1 bash -c "umask 022; ${*:2}"
}
scp() {
  local to=${!#}
  cp "${@:1:$#-1}" "/tmp/${to%%:*}/root${to#*:}"
}

cat > /tmp/systemctl << 'END'
#!/bin/bash -e
unit() { sed -n "s/^$1=//p" /usr/lib/systemd/system/attune.service; }
MAINPID=$(cat /run/attune.pid 2> /dev/null || true)
start() {
  setsid env --default-signal "$(unit Environment)" setpriv --reuid "$(unit User)" --regid "$(unit Group)" --clear-groups $(unit ExecStart) \
    >> /var/log/attune.log 2>&1 < /dev/null &
  echo $! > /run/attune.pid
}
stop() {
  kill "$MAINPID"
  while ps -o state= -p "$MAINPID" | grep -qv Z; do sleep 0.1; done
}
case $* in
  'enable --now attune' | 'start attune') start ;;
  'stop attune') stop ;;
  '--system is-enabled -- attune.service') echo enabled ;;
  '--quiet --system restart attune.service') stop && start ;;
  'reload attune') eval "$(unit ExecReload)" ;;
esac
END

ip link add hub type bridge
ip address add 10.78.0.1/24 dev hub
ip link set hub up
for n in 1 2 3 4; do echo "10.78.0.1$n host$n" >> /etc/hosts; done
# All hosts stand on the files as they are now, so this machine's own installation comes first and is taken off there.
dpkg -i /packages/attune_*.deb > /dev/null
for n in 1 2 3 4; do
  host=/tmp/host$n
  mkdir -p "$host"/{changes,work,root}
  mount -t overlay overlay -o "lowerdir=/,upperdir=$host/changes,workdir=$host/work" "$host/root"
  mount -t proc proc "$host/root/proc"
  mount --rbind /dev "$host/root/dev"
  touch "$host/net"
  unshare --net="$host/net" true
  ip link add "host$n" master hub up type veth peer name eth0 netns "$host/net"
  ssh "host$n" "ip address add 10.78.0.1$n/24 dev eth0; ip link set eth0 up; ip link set lo up
    dpkg --purge attune > /dev/null; mkdir -p /run/systemd/system; rm -f /usr/sbin/policy-rc.d"
  install /tmp/systemctl "$host/root/usr/bin/systemctl"
  # apt would index these lists for every installation, although it downloads nothing.
  rm -f "$host"/root/var/lib/apt/lists/*_Packages*
done

# What a client does meanwhile; none of it may fail.
use() {
  until [ -e /tmp/enough ]; do
    attune --timeout 60 kv put pulse "$SECONDS" && attune --timeout 60 get prod/orders/application.properties || return 1
    sleep 2
  done
}
served() { openssl s_client -connect host4:7420 2> /dev/null | openssl x509 -noout -serial; }

cd /tmp/operator
cp /packages/attune_*.deb .
exec 3>&1
explain() {
  ps -eo pid,state,etimes,time,args | cut -c 1-120
  tail -n 15 /tmp/step.log /tmp/host*/root/var/log/attune.log /tmp/client.log
}
trap '[ $? = 0 ] || explain >&3' EXIT
# Shortly before the test gives up on a step that never ends: what runs, and where Java waits.
(
  sleep 420
  explain || true
  pkill -QUIT -x java
  sleep 3
  grep -h -A 12 -E '^"(main|vert.x-eventloop)' /tmp/step.log /tmp/host*/root/var/log/attune.log
) >&3 2>&1 &
for step in /tmp/steps/*; do
  case $step in
    *lost*)
      use > /tmp/client.log 2>&1 &
      client=$!
      ;;
    *Upgrade) timeout 120 bash -c "$(declare -f served); until [ \$(served) = $(openssl x509 -in node.pem -noout -serial) ]; do sleep 0.2; done" ;;
    *Restore)
      touch /tmp/enough
      wait "$client"
      [ "$(grep -c '^ready' /tmp/host1/root/var/log/attune.log)" = 2 ]
      ;;
  esac
  begun=$SECONDS
  source "$step" > /tmp/step.log 2>&1
  echo "${step#* }: $((SECONDS - begun)) s"
done
attune put prod/orders/db.properties --text 'password={secret}restored' > /dev/null
if grep -A 200 -h event=stop-failed /tmp/host*/root/var/log/attune.log; then exit 1; fi
echo "followed to its end"
