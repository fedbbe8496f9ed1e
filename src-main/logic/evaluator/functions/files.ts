/** The functions of files and links. */
import { areEqual, hasItem, isWithin, withNotebookSpaces } from '../equality.ts'
import { listHas } from '../list-index.ts'
import { memoize } from '../memoized.ts'
import type { Scope } from '../scope.ts'
import { entryOf, is, type Link, type Value, type VaultFile } from '../values.ts'
import { linkTo } from './global.ts'
import { any, fileIn, linkIn, type Rows, row, spread, textIn } from './rows.ts'
import { containsText } from './strings.ts'

const withoutOuterSlashes = memoize((path: string): string => path.replace(/^\/|\/$/g, ''))

export const fileFunctions: Rows<VaultFile> = {
  asFile: row(0, 0, (file) => file),
  asLink: row(0, 1, (file, [label = null], scope) => linkTo(file, label, scope)),
  hasLink: row(1, 1, (file, [target = null], scope) => hasLink(file, target, scope)),
  linksTo: row(1, 1, (file, [target = null], scope) => hasLink(file, target, scope)),
  hasProperty: row(1, 1, (file, [name]) => entryOf(file.properties, textIn(name)) !== undefined),
  hasTag: row(1, any, ({ tags }, args, { vault, budget }) =>
    spread(args).some((tag) => {
      budget.spend(tags.length * (1 + (textIn(tag).length >> 2)))
      return hasItem(vault, tags, tag)
    }),
  ),
  inFolder: row(1, 1, ({ folder, vaultFolder }, [given = null]) => {
    const within = withoutOuterSlashes(textIn(given))
    const isInside = (name: string | null): boolean =>
      name !== null && isWithin(withNotebookSpaces(name), withNotebookSpaces(within))
    return given !== null && (within === '' || isInside(vaultFolder) || isInside(folder))
  }),
}

export const linkFunctions: Rows<Link> = {
  asFile: row(0, 0, (link, _, scope) => fileIn(link, scope)),
  // A property that is a list of links in most notes is a single link in some.
  contains: row(1, 1, (link, [part = null], scope) => contains(link, part, scope)),
  containsAll: row(1, any, (link, args, scope) =>
    spread(args).every((part) => contains(link, part, scope)),
  ),
  containsAny: row(1, any, (link, args, scope) =>
    spread(args).some((part) => contains(link, part, scope)),
  ),
}

function contains(link: Link, part: Value, scope: Scope): boolean {
  const isTarget = is(part, 'link') || is(part, 'file')
  return isTarget ? areEqual(scope.vault, link, part) : containsText(link.written, part, scope)
}

function hasLink(file: VaultFile, target: Value, scope: Scope): boolean {
  if (target === null) return false
  const link = linkIn(target, scope)
  const { links } = file
  // The row's own links are read once, so an index would not pay.
  if (file !== scope.file) return listHas(links, link, scope)
  scope.budget.spend(links.length * (link.kind === 'link' ? 1 + (link.name.length >> 2) : 1))
  return hasItem(scope.vault, links, link)
}
