# Class-data archives, which halve the start time. Everything also works without them.
# Archiving the JDK's classes too saves little, and doubles the time to make an archive. A server with only the C1 compiler is slow under load.

# An archive fits one build, one JDK and one location.
if [ "${BASH_SOURCE[1]}" != "$0" ]; then
  # Started from a checkout, whose next build empties this folder.
  cds=$home/cds
  sum=$(cksum <<< "$java_build")
else
  # An installed distribution may be read-only, and an upgrade replaces it in place.
  cds=${ATTUNE_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/attune}
  sum=$( (echo "$java_build $home" && ls -ln "$home/lib") | cksum)
fi
cds+=/$java_version-${sum%% *}

# $1 is the archive, $2 the option that makes it, $3 the class path, and the rest the command of the training run.
train() {
  local archive=$1 make=$2 path=$3 work run=("$java")
  shift 3
  # macOS has no timeout command.
  command -v timeout > /dev/null && run=(timeout -k 15 45 "$java")
  work=$(mktemp -d "$cds/.training.XXXXXX")
  # The braces also send the shell's own report of a killed run to the log.
  { (cd "$work" && "${run[@]}" "$make=archive" -Djava.io.tmpdir=. "${flags[@]}" -cp "$path" "$@"); } \
    > "$cds/training.log" 2>&1 < /dev/null 8>&- 9>&- || true
  if [ -s "$work/archive" ]; then mv -f "$work/archive" "$archive"; else : > "$archive"; fi
  rm -rf "$work"
}

# Adds the archive named $1 to flags, and first makes it if it is missing. The rest is the class path and the command of the training run.
use_archive() {
  local archive=$cds/$1.jsa make=-XX:ArchiveClassesAtExit take=-XX:SharedArchiveFile
  [ -n "${ATTUNE_NO_CDS:-}" ] && return 0
  # The ahead-of-time cache holds linked classes and the compiler's profiles too, and takes twice as long to make.
  if [ "$1" = server ]; then
    archive=$cds/$1.aot make=-XX:AOTCacheOutput take=-XX:AOTCache
    flags+=('-Xlog:aot*=off')
  fi
  # An empty archive records a failed training run, perhaps on a busy host. It is repeated after a day.
  [ ! -e "$archive" ] || [ -s "$archive" ] || find "$archive" -mtime +0 -delete 2> /dev/null || true
  if [ ! -e "$archive" ] && mkdir -p "$cds" 2> /dev/null && (: >> "$cds/.lock") 2> /dev/null && [ -w "$cds" ]; then
    # Nodes started together train once: the others wait for the first.
    if command -v flock > /dev/null; then
      exec 8> "$cds/.lock"
      flock 8
    fi
    if [ ! -e "$archive" ]; then
      [ -t 2 ] && printf 'attune: preparing fast starts (once for each build) …\n' >&2
      train "$archive" "$make" "${@:2}"
    fi
    exec 8>&-
  fi
  [ -s "$archive" ] || return 0
  flags+=("$take=$archive")
}
