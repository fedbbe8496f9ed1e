/** Whether a list has an item. A long list is indexed when a second row asks, because a filter may look every row up in one note's links. */
import { foldName } from '../../../src-shared/notes/scope.ts'
import { sizeOf } from './budget.ts'
import { hasItem } from './equality.ts'
import type { ListIndex, Scope } from './scope.ts'
import { is, type Value, type Vault, type VaultFile } from './values.ts'

/** A shorter list is read each time. */
export const indexedLengthMin = 32

type Family = ListIndex['family']
type Key = string | VaultFile | null

export function listHas(list: readonly Value[], wanted: Value, scope: Scope): boolean {
  const { vault, budget } = scope
  if (wanted === null) return false
  const index = list.length < indexedLengthMin ? null : indexOf(list, scope)
  if (index?.family === familyOf(wanted)) {
    budget.read(wanted)
    return index.keys.has(keyOf(vault, wanted))
  }
  budget.spend(sizeOf(list) + list.length * (is(wanted, 'file') ? 1 : sizeOf(wanted)))
  return hasItem(vault, list, wanted)
}

function indexOf(list: readonly Value[], scope: Scope): ListIndex | null {
  const known = scope.knownLists.get(list) ?? { firstRow: scope.file }
  scope.knownLists.set(list, known)
  if (known.index === undefined && known.firstRow !== scope.file)
    known.index = makeIndex(list, scope)
  return known.index ?? null
}

function makeIndex(list: readonly Value[], { vault, budget }: Scope): ListIndex | null {
  const items = budget.read(list).filter((item) => item !== null)
  const family = familyOf(items[0] ?? null)
  const isUniform = family !== null && items.every((item) => familyOf(item) === family)
  return isUniform ? { family, keys: new Set(items.map((item) => keyOf(vault, item))) } : null
}

function familyOf(value: Value): Family | null {
  if (typeof value === 'string') return 'text'
  return is(value, 'link') || is(value, 'file') ? 'target' : null
}

function keyOf(vault: Vault, value: Value): Key {
  if (is(value, 'link')) return vault.resolve(value) ?? foldName(value.name)
  return typeof value === 'string' || is(value, 'file') ? value : null
}
