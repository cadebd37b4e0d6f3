#!/usr/bin/env bash
# `attune` as the pages of the manual call it. Long-running commands get their own JVM. CommandDesk runs all others, and
# responds with a script that replays their output and exit code.
jvm=(-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m)
case ${1:-} in
  server) exec java "${jvm[@]}" $SERVER_JVM -cp "$SERVER_CLASSES" dev.attune.server.ServerMain "${@:2}" ;;
  watch | exec) exec java "${jvm[@]}" $CLI_JVM -cp "$CLI_CLASSES" dev.attune.cli.AttuneCli "$@" ;;
  command-desk) exec java "${jvm[@]}" $CLI_JVM -cp "$CLI_CLASSES:$CLASSPATH" dev.attune.e2e.manual.CommandDesk "$COMMAND_DESK" ;;
esac
replay=$(curl -fsS --data-binary @- -H "Arguments: $(printf '%s\0' "$@" | base64 -w0)" \
  -H "Variables: $(env -0 | base64 -w0)" "http://127.0.0.1:$COMMAND_DESK/") || exit 125
eval "$replay"
