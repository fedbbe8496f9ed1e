/** The order of the palette's commands. */
import { nameRanker, searchForm } from '../../../src-shared/links/name-ranking.ts'

/** Older ones go back to their usual places. */
export const recentCommandsMax = 8

export interface NamedCommand {
  readonly id: string
  /** As it is shown. */
  readonly label: string
  /** Its names in other states or languages. */
  readonly otherNames: readonly string[]
  /** Further words that find it. */
  readonly keywords: readonly string[]
  /** Why it cannot run now. */
  readonly blocked: string | null
}

/** Another name ranks behind a label that matches as well, and before one that matches worse. */
const otherNamePenalty = 0.5
/** Behind every name that has all the words. */
const keywordRank = 5

/**
 * The commands that have all typed words. Those that can run come first, and the best matches among them. Equal matches go by
 * their last use, and then keep their order. `recent` begins with the latest.
 */
export function rankCommands<Command extends NamedCommand>(
  commands: readonly Command[],
  typed: string,
  recent: readonly string[],
): readonly Command[] {
  const query = nameForm(typed)
  const words = query.split(/\s+/)
  const rankOfName = nameRanker(query)
  const rankOf = (name: string): number =>
    query === '' ? 0 : (rankOfName(nameForm(name)) ?? keywordRank)
  return commands
    .filter(({ label, otherNames, keywords }) => {
      const text = [label, ...otherNames, ...keywords].map(nameForm).join(' ')
      return words.every((word) => text.includes(word))
    })
    .map((command) => ({
      command,
      isBlocked: command.blocked !== null,
      rank: Math.min(
        keywordRank,
        rankOf(command.label),
        ...command.otherNames.map((name) => rankOf(name) + otherNamePenalty),
      ),
      age: recent.includes(command.id) ? recent.indexOf(command.id) : recent.length,
    }))
    .sort((a, b) => Number(a.isBlocked) - Number(b.isBlocked) || a.rank - b.rank || a.age - b.age)
    .map(({ command }) => command)
}

/** Few keyboards have the ellipsis or the curly apostrophe. */
function nameForm(name: string): string {
  return searchForm(name)
    .trim()
    .replace(/(?<=.)(?:…|\.{3})$/, '')
    .replaceAll('’', "'")
}

export function withRecent<Id extends string>(recent: readonly Id[], used: Id): readonly Id[] {
  return [used, ...recent.filter((id) => id !== used)].slice(0, recentCommandsMax)
}
