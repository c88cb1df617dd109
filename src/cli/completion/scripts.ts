import type { CompletionList } from './completionLists';

/** Completion script generators, by shell. */
export const completionScripts: Readonly<
  Record<string, (lists: readonly CompletionList[]) => string>
> = {
  // bash treats `=` as a separate word, and falls back to files if nothing matches.
  bash: (lists) => `_cloudhsm_logs() {
  local word=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]} words= listed=
  if [ "$before" = = ]; then before=\${COMP_WORDS[COMP_CWORD-2]}; fi
  if [ "$word" = = ]; then word=; fi
  local place="\${COMP_WORDS[1]} $before"
  if [ "$COMP_CWORD" -eq 1 ]; then place=; fi
  case $place in
${cases(lists, ({ words, takesFiles, isList, arePrefixes }) => {
  const names = `words=${quoted(words.map(([word]) => word).join(' '))}`;
  if (isList === true) return `${names} listed=\${word%"\${word##*,}"} word=\${word##*,}`;
  if (arePrefixes === true) return `${names}; compopt -o nospace 2>/dev/null`;
  return takesFiles ? `case $word in -*) ${names} ;; esac` : names;
})}
  esac
  COMPREPLY=($(compgen -P "$listed" -W "$words" -- "$word"))
}
complete -o default -F _cloudhsm_logs cloudhsm-logs
`,
  zsh: (lists) => `#compdef cloudhsm-logs
_cloudhsm_logs() {
  local -a found
  local before=$words[CURRENT-1]
  if compset -P '--*='; then before=\${IPREFIX%=}; fi
  local place="$words[2] $before"
  if (( CURRENT == 2 )); then place=; fi
  case $place in
${cases(lists, ({ words, takesFiles, isList, arePrefixes }) => {
  const names = `found=(${words.map(([word, meaning]) => quoted(`${word.replaceAll(':', '\\:')}:${meaning}`)).join(' ')})`;
  if (isList === true) return `compset -P '*,'; ${names}`;
  if (arePrefixes === true) return `${names}; _describe word found -S ''; return`;
  return takesFiles ? `if [[ $PREFIX == -* ]]; then ${names}; else _files; fi` : names;
})}
  esac
  _describe word found
}
compdef _cloudhsm_logs cloudhsm-logs
`,
  fish: (lists) =>
    lists
      .flatMap(({ command, option, words, takesFiles }) => {
        if (option !== undefined) return [];
        const to = 'complete -c cloudhsm-logs';
        if (command === undefined) {
          return words.map(
            ([word, meaning]) =>
              `${to} -n __fish_use_subcommand -f -a ${word} -d ${fishQuoted(meaning)}\n`,
          );
        }
        const its = `${to} -n '__fish_seen_subcommand_from ${command}'`;
        return [
          ...(takesFiles ? [] : [`${its} -f\n`]),
          ...words.map(([word, meaning]) => {
            if (!word.startsWith('--')) return `${its} -a ${word}\n`;
            const value = lists.find((one) => one.command === command && one.option === word);
            const takes = value === undefined ? '' : fishValue(value);
            return `${its} -l ${word.slice(2)} -d ${fishQuoted(meaning)}${takes}\n`;
          }),
        ];
      })
      .join(''),
  powershell: (
    lists,
  ) => `Register-ArgumentCompleter -Native -CommandName cloudhsm-logs -ScriptBlock {
  param($word, $line, $cursor)
  function found($name, $meaning) {
    if ($name -like "$word*") {
      [System.Management.Automation.CompletionResult]::new($name, $name, 'ParameterValue', $meaning)
    }
  }
  $before = @($line.CommandElements | Where-Object { $_.Extent.EndOffset -lt $cursor })
  $place = if ($before.Count -lt 2) { '' } else { "$($before[1]) $($before[-1])" }
  switch -Wildcard ($place) {
${lists
  .map(({ command, option, words, takesFiles }) => {
    const pattern = command === undefined ? '' : `${command} ${option ?? '*'}`;
    const names = words.map((word) => `found ${word.map(powershellQuoted).join(' ')}`).join('; ');
    const body = takesFiles ? `if ($word -like '-*') { ${names} }` : names;
    return `    '${pattern}' { ${body}; break }`;
  })
  .join('\n')}
  }
}
`,
};

function fishValue({ words, takesFiles, isList }: CompletionList): string {
  if (takesFiles) return ' -r -F';
  const listed =
    isList === true ? `(commandline -ct | string replace -r '^--[^=]*=|[^,]*$' '' -a)` : '';
  const choices = words.map(([name, meaning]) => `${listed}${name}\\t${fishQuoted(meaning)}`);
  return ` -x -a ${fishQuoted(choices.join(' '))}`;
}

/** The `case` branches for bash and zsh. The first match wins. */
function cases(lists: readonly CompletionList[], body: (list: CompletionList) => string): string {
  return lists
    .map((list) => {
      const { command = '', option } = list;
      const pattern = option === undefined ? `'${command}'` : `'${command} ${option}'`;
      const others = command !== '' && option === undefined ? `\\ *` : '';
      return `    ${pattern}${others}) ${body(list)} ;;`;
    })
    .join('\n');
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

function fishQuoted(text: string): string {
  return `'${text.replaceAll(/[\\']/g, String.raw`\$&`)}'`;
}

/** PowerShell also treats typographic quotes as quotes. */
function powershellQuoted(text: string): string {
  return `'${text.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`;
}
