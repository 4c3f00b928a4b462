# shellcheck shell=bash
# Keeps Kafka's classes in a Class Data Sharing archive, which halves the CPU time that a broker or tool needs to start.
# The tests start about fifty. A JVM ignores an archive that is missing or does not match it.

# The name changes with the Java installation and with the path of the libraries, because the archive depends on both.
class_archive() {
  local key
  key=$(stat --dereference --format='%n %i %Y' "$(command -v java)" "$KAFKA_LIBS" | cksum)
  echo "$HERE/.stack/kafka-classes-${key%% *}.jsa"
}

# Prints the option with which a broker uses the archive, or else lists its classes for `build_class_archive`.
broker_class_option() {
  local name=$1 archive
  archive=$(class_archive)
  if [[ -f $archive ]]; then
    echo "-XX:SharedArchiveFile=$archive"
  else
    echo "-XX:DumpLoadedClassList=$DIR/$name/classes"
  fi
}

# Archives the classes that the first broker has loaded so far, unless it used the archive.
build_class_archive() {
  local home=$DIR/kafka-1 archive
  [[ -f $home/classes ]] || return 0
  archive=$(class_archive)
  log "archiving Kafka's classes, once"

  # The broker may be writing the last line.
  sed '$d' "$home/classes" >"$home/archived-classes"
  rm -f "$HERE"/.stack/kafka-classes-*
  if java_kafka -Xshare:dump -XX:SharedClassListFile="$home/archived-classes" \
    -XX:SharedArchiveFile="$archive.$$" >"$home/archive.log" 2>&1 && mv "$archive.$$" "$archive"; then
    return 0
  fi
  log "that failed, so brokers will start more slowly: $(tail -n 1 "$home/archive.log")"
}
