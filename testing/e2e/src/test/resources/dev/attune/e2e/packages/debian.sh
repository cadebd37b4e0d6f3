# Installs the Debian package, runs its service as systemd would, and takes it off again.
dpkg -i /packages/attune_*.deb
unit=/usr/lib/systemd/system/attune.service
if command -v systemd-analyze > /dev/null; then systemd-analyze verify "$unit" 2>&1 | grep attune && exit 1; fi

# Notes what systemd would be told.
printf '#!/bin/sh\necho "$@" > /tmp/told\n' > /usr/local/bin/systemd-notify
chmod +x /usr/local/bin/systemd-notify
start=$(sed -n 's/^ExecStart=//p' "$unit")
export ATTUNE_WAIT_FOR_CACHE=1
runuser -u attune -- env NOTIFY_SOCKET=/run/none ATTUNE_CACHE=/var/cache/attune JAVA_HOME="$JAVA_HOME" $start > /tmp/log 2>&1 &
until [ -s /tmp/told ]; do
  kill -0 $! || { cat /tmp/log; exit 1; }
  sleep 0.1
done
grep -x -- --ready /tmp/told
until curl -fs http://127.0.0.1:7420/readyz > /dev/null; do sleep 0.1; done

export ATTUNE_TOKEN_FILE=/var/lib/attune/admin-token
echo 'greeting=hello' | attune put prod/orders/application.properties
attune get prod/orders/application.properties | grep -x greeting=hello
curl -fs http://127.0.0.1:7420/manual/ | cmp - /usr/share/attune/manual/index.html
test -s /var/cache/attune/*/server-*.aot
# The JVM accepts the cache, and it holds the libraries that the build repacks.
ATTUNE_JAVA_OPTS=-Xlog:class+load:file=/tmp/classes attune --help > /dev/null
grep -F 'picocli.CommandLine source: shared' /tmp/classes

pkill -TERM -u attune java
wait $!
dpkg --purge attune
[ -d /var/lib/attune/raft ]
[ ! -e /usr/bin/attune ]
echo "installed, used and removed"
