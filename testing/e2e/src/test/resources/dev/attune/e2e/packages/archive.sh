# Unpacks the archive and uses it as somebody who may write nowhere else.
useradd --create-home visitor
cd /home/visitor
runuser -u visitor -- tar xf /packages/attune-*.tar.gz
cd attune-*/
as() { runuser -u visitor -- env JAVA_HOME="$JAVA_HOME" HOME=/home/visitor "$@"; }
as bin/attune server --data-dir /home/visitor/data > /tmp/log 2>&1 &
until curl -fs http://127.0.0.1:7420/readyz > /dev/null; do
  kill -0 $! || { cat /tmp/log; exit 1; }
  sleep 0.1
done
echo 'greeting=hello' | as bin/attune put prod/orders/application.properties --token-file /home/visitor/data/admin-token
as bin/attune get prod/orders/application.properties --token-file /home/visitor/data/admin-token | grep -x greeting=hello
curl -fs http://127.0.0.1:7420/manual/ | cmp - manual/index.html
as bin/attune --help | grep -F "$PWD/manual/index.html"
# A bundled runtime takes precedence over JAVA_HOME.
ln -s "$JAVA_HOME" runtime
as env JAVA_HOME=/nowhere bin/attune --version
pkill -TERM -u visitor java
wait $!
echo "unpacked and used"
