# Compares the ratios of one part in two files: the published page, then a new table. Prints each ratio that is missing or more
# than a fifth worse, and then fails. p99.9 is left out: in a sample it depends on a handful of records. Variable: part.
BEGIN { FS = " *[|] *" }
$0 == "<!-- begin " part " -->" { inside = 1 }
$0 == "<!-- end " part " -->" { inside = 0 }
NF == 8 && $6 ~ /^[0-9.]+$/ && $3 !~ /p99\.9/ {
  if (NR != FNR) measured[$2 " " $3] = $6
  else if (inside && $6 > 0) { keys[++count] = $2 " " $3; published[count] = $6 }
}
function complain(what) { print part ": " what; failed = 1 }
END {
  if (!count) complain("no ratios are published; run it with --publish")
  for (i = 1; i <= count; i++) {
    key = keys[i]
    if (!(key in measured)) complain(key " was not measured")
    else if (key ~ /_per_s$/ ? 1.2 * measured[key] < published[i] : measured[key] > 1.2 * published[i])
      complain(key " has the ratio " measured[key] ", more than a fifth worse than the published " published[i])
  }
  if (!failed) print part ": none of " count " ratios is more than a fifth worse than published"
  exit failed
}
