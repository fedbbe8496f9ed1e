/** The names that a note has by its front matter, besides its title. */
import {
  fieldsUnder,
  frontMatterOf,
  listUnder,
  textsOf,
  textUnder,
} from '../markdown/front-matter.ts'
import { titleWith } from '../notes/title.ts'

export interface TextNames {
  readonly aliases: readonly string[]
  /** Its title and aliases as 0.5.0 read them, where that differs: `Issue` for `Issue #12`. Links were made to these. */
  readonly shortNames: readonly string[]
}

export const noTextNames: TextNames = { aliases: [], shortNames: [] }

const aliasKeys = ['aliases', 'alias']

export function textNamesOf(text: string): TextNames {
  const matter = frontMatterOf(text)
  if (matter === null || !/title|alias/i.test(matter.source)) return noTextNames
  const yaml = matter.asYaml()
  const aliases = new Set(listUnder(matter, ...aliasKeys))
  // A single text was split before each `#`, also in quotes.
  const parts = fieldsUnder(yaml, ...aliasKeys).flatMap((field) =>
    textsOf(yaml, field).flatMap((each) =>
      field.value.kind === 'scalar' ? each.split(/,|\s(?=#)/) : each,
    ),
  )
  const shortNames = new Set(
    parts.map((part) => part.trim()).filter((part) => part !== '' && !aliases.has(part)),
  )
  if (textUnder(yaml, 'title') !== textUnder(matter, 'title')) shortNames.add(titleWith(yaml, text))
  return { aliases: [...aliases], shortNames: [...shortNames] }
}
