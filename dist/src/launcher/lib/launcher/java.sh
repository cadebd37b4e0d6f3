# Finds the JVM, and prepares its environment.

# Sets java, java_home, java_version, java_major and java_build.
find_java() {
  if [ -x "$home/runtime/bin/java" ]; then
    java=$home/runtime/bin/java
  elif [ -n "${JAVA_HOME:-}" ]; then
    [ -x "$JAVA_HOME/bin/java" ] || die "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it"
    java=$JAVA_HOME/bin/java
  else
    java=$(command -v java) || die "no Java found (expected: JDK 25 or newer, by JAVA_HOME or as java on PATH)"
  fi
  local resolved release=
  resolved=$(readlink -f "$java" 2> /dev/null) || resolved=$java
  java_home=${resolved%/bin/java}
  if [ ! -r "$java_home/release" ]; then
    # A stub or shim (macOS, asdf, jenv): ask the JVM where it is.
    java_home=$("$java" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p') || true
    [ -x "$java_home/bin/java" ] || die "$java does not start a JVM (expected: JDK 25 or newer; set JAVA_HOME)"
  fi
  java=$java_home/bin/java
  # Reading one small file is 40 ms cheaper than asking the JVM.
  [ ! -r "$java_home/release" ] || read -r -d '' release < "$java_home/release" || true
  if [[ $release =~ JAVA_VERSION=\"([^\"]+) ]]; then
    java_version=${BASH_REMATCH[1]}
  else
    java_version=$("$java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p' | head -n 1)
  fi
  java_major=${java_version%%[!0-9]*}
  [ "$java_major" = 1 ] && java_major=$(printf '%s' "$java_version" | cut -d. -f2)
  java_build=${release:-$java_home}
  [ -n "$java_major" ] || die "$java does not tell its version"
  [ "$java_major" -ge 25 ] || die "$java is Java $java_version (expected: 25 or newer)"
}

# The JVM reads arguments and names of files as the locale says; without one it makes question marks of all that is not
# ASCII. A locale that is named but not installed counts as none.
use_utf8() {
  case $(locale charmap 2> /dev/null) in
    ANSI_X3.4-1968 | US-ASCII | '') ;;
    *) return 0 ;;
  esac
  local name
  for name in C.UTF-8 C.utf8 en_US.UTF-8; do
    # Small systems without the command have the first one.
    [ "$(env LC_ALL=$name locale charmap 2> /dev/null || echo UTF-8)" = UTF-8 ] || continue
    # Only the kind of characters, unless LC_ALL overrules that, or a locale is named that is not installed: with one
    # such name all others are ignored. The command says so on its standard error.
    if [ -n "${LC_ALL:-}" ] || [ -n "$(locale 2>&1 > /dev/null)" ]; then
      export LC_ALL=$name
    else
      export LC_CTYPE=$name
    fi
    return 0
  done
}
