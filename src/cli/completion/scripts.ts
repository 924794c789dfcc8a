// What makes a shell complete `seatrial`, and `fleetctl` where that is an alias of `seatrial fleetctl`. The shell asks seatrial at each
// Tab, so that a script from an earlier release knows today's commands.

export const SHELLS = ['bash', 'zsh', 'fish'] as const
export type Shell = (typeof SHELLS)[number]

/** Typed before the words of a line, the last of which is not complete yet: see `offer.ts`. */
export const ASKED = '__complete'

/** Stands in the answer for the files that there are. */
export const FILES = ':files'

/** A script that the shell is to evaluate. */
export const completionOf = (shell: Shell): string => SCRIPTS[shell]

const SCRIPTS: Readonly<Record<Shell, string>> = {
  // The line is split as bash will split it, but nothing in it is run. An offer replaces only the end of a word: what stands behind an
  // open quote, = or :, or from an @ on. `before` is the rest. compgen -f may take a quote in a name for quoting; a pattern finds that file.
  bash: `# eval "$(seatrial completion bash)"
_seatrial() {
  local line="\${COMP_LINE:0:COMP_POINT}" seatrial=seatrial words=() word='' begun='' quote='' before='' opened='' at sign offer
  for ((at = 0; at < \${#line}; at++)); do
    sign="\${line:at:1}"
    case "$quote$sign" in
    [[:space:]]) [ -z "$begun" ] || words+=("$word"); word='' begun='' before=''; continue ;;
    '\\' | '"\\') at=$((at + 1)); word+="\${line:at:1}" ;;
    '"' | "'") quote="$sign" opened="$word" ;;
    '""' | "''") quote='' ;;
    [=:@]) word+="$sign"; case "$COMP_WORDBREAKS" in *"$sign"*) before="\${word%@}" ;; esac ;;
    *) word+="$sign" ;;
    esac
    begun=yes
  done
  words+=("$word")
  [ -z "$quote" ] || before="$opened"
  case "\${words[0]##*/}" in
  seatrial) seatrial="\${words[0]}"; words=("\${words[@]:1}") ;;
  *) words[0]=fleetctl ;;
  esac
  COMPREPLY=()
  while IFS= read -r offer; do
    if [ "$offer" = '${FILES}' ]; then
      compopt -o filenames 2>/dev/null
      _seatrial_files "$word" "$before"
    elif [ -n "$offer" ]; then
      offer="\${offer%%$'\\t'*}"
      COMPREPLY+=("\${offer#"$before"}")
    fi
  done < <("$seatrial" ${ASKED} "\${words[@]}" 2>/dev/null)
}
_seatrial_files() {
  local flag='' path="$1" file
  case "$path" in --*=*) flag="\${path%%=*}=" path="\${path#*=}" ;; esac
  while IFS= read -r file; do
    file="$flag$file"
    COMPREPLY+=("\${file#"$2"}")
  done < <(compgen -f -- "$path" || compgen -G "$path*")
}
complete -F _seatrial seatrial fleetctl
`,
  zsh: `# eval "$(seatrial completion zsh)"
(( $+functions[compdef] )) || { autoload -U compinit && compinit }
_seatrial() {
  local offer files seatrial=seatrial
  local -a typed found
  typed=("\${(@)words[1,CURRENT]}")
  if [[ \${typed[1]:t} == seatrial ]]; then seatrial=\${typed[1]}; shift typed; else typed[1]=fleetctl; fi
  for offer in "\${(@f)$("$seatrial" ${ASKED} "\${(@)typed}" 2>/dev/null)}"; do
    if [[ $offer == '${FILES}' ]]; then files=yes
    elif [[ -n $offer ]]; then offer=\${offer//:/\\\\:}; found+=("\${offer/$'\\t'/:}")
    fi
  done
  (( $#found )) && _describe seatrial found
  [[ -z $files ]] || { compset -P 1 '--*='; _files }
  (( compstate[nmatches] ))
}
compdef _seatrial seatrial fleetctl
`,
  // For a command that it does not know, fish completes files by its own rules: with ~, variables and quotes.
  fish: `# seatrial completion fish | source
function __seatrial
  set -l words (commandline -opc)
  set -l word (commandline -ct)
  test (count $word) -eq 0; and set word ''
  if string match -q '*seatrial' -- $words[1]
    set -e words[1]
  else
    set words[1] fleetctl
  end
  for offer in (seatrial ${ASKED} $words $word 2>/dev/null)
    if test "$offer" = '${FILES}'
      set -l flag (string match -r -- '^--[^=]+=' "$word")
      for file in (complete -C "__seatrial_takes_files "(string replace -r -- '^--[^=]+=' '' "$word"))
        printf '%s%s\\n' "$flag" $file
      end
    else
      echo $offer
    end
  end
end
complete -c seatrial -f -a '(__seatrial)'
complete -c fleetctl -f -a '(__seatrial)'
`,
}
