/** Builds the text of a new note that matches a view's simple filters. Filters from which no value can be derived are ignored. */
import { stringify } from 'yaml'
import type { Prefill } from '../../../src-shared/ipc/views.ts'
import { attempt, Fault, type Source } from '../../../src-shared/views/faults.ts'
import { numberBetween } from '../../../src-shared/views/hand-order.ts'
import type { Filter } from '../../../src-shared/views/view-spec.ts'
import { writtenForm } from './cells.ts'
import { Compiler } from './compile.ts'
import { tagName } from './equality.ts'
import { type Expression, parseExpression } from './expression.ts'
import { linkIn, spread } from './functions/rows.ts'
import { calculate } from './operators.ts'
import type { Plan } from './plan.ts'
import { propertyType } from './properties.ts'
import { Run } from './run.ts'
import type { Environment, Scope } from './scope.ts'
import { handPosition, type Selection } from './select.ts'
import { textOf } from './text.ts'
import { is, isList, linkNamed, linkPath, type Value } from './values.ts'

/** `group`: the value of the group that the note is to be in. `selection`: the view's rows, which it follows in an order by hand. */
export function prefillFor(
  plan: Plan,
  environment: Environment,
  group?: Value,
  selection?: Selection,
): Prefill {
  const builder = new PrefillBuilder(new Run(environment, []).scope)
  for (const filter of [plan.spec.filter, plan.view.filter]) builder.meet(filter)
  const by = plan.groupBy?.id
  if (group !== undefined && group !== null && by !== undefined) builder.set(by, group)
  const name = selection?.handOrder ?? null
  if (name !== null) {
    const files = selection?.groups.find(({ value }) => value === group)?.files ?? selection?.files
    const last = files
      ?.map((file) => handPosition(file, name))
      .sort()
      .at(-1)
    builder.set(`note.${name}`, Number(numberBetween(last, undefined)))
  }
  return builder.result()
}

const mirrored: Readonly<Record<string, string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' }

class PrefillBuilder {
  readonly #scope: Scope
  readonly #properties = new Map<string, Value>()
  readonly #links: string[] = []
  #notebook: string | null = null
  #title: string | null = null

  constructor(scope: Scope) {
    this.#scope = scope
  }

  result(): Prefill {
    const entries = Array.from(
      this.#properties,
      ([name, value]) => [name, writtenForm(value) ?? null] as const,
    )
    const yaml = stringify(new Map(entries), { lineWidth: 0, nullStr: '' })
    // The first line is left for the title.
    const text = (this.#title ?? '') + this.#links.map((link) => `\n\n${link}`).join('')
    return {
      body: (entries.length > 0 ? `---\n${yaml}---\n` : '') + text,
      notebook: this.#notebook,
    }
  }

  meet(filter: Filter | null): void {
    if (filter === null || filter.kind === 'invalid' || filter.kind === 'not') return
    if (filter.kind === 'expression') {
      const parsed = parseExpression(filter.source.text)
      // A part that fails is no simple filter.
      if (parsed.ok) attempt(() => this.#meet(parsed.value, filter.source))
    } else
      for (const each of filter.filters.slice(0, filter.kind === 'or' ? 1 : undefined))
        this.meet(each)
  }

  /** `id` is a column's. */
  set(id: string, given: Value): void {
    const value = this.#asLinks(given)
    if (id.startsWith('note.')) this.#properties.set(id.slice('note.'.length), value)
    else if (id === 'file.folder') this.#notebook = textOf(value).replace(/^\/|\/$/g, '') || null
    else if (id === 'file.name' || id === 'file.basename') this.#title = textOf(value)
    else if (id === 'file.tags' || id === 'file.links') this.#add(id, spread([value]), true)
  }

  #meet(node: Expression, source: Source): void {
    const constant = (part: Expression): Value => {
      const evaluate = new Compiler(new Map()).tree(part, { source, bound: [], depth: 0 })
      return attemptValue(() => evaluate(this.#scope))
    }
    const id = columnOf(node)
    if (id?.startsWith('note.') && node.kind !== 'call') this.set(id, true)
    else if (node.kind === 'binary' && (node.operator === '&&' || node.operator === '||')) {
      this.#meet(node.left, source)
      if (node.operator === '&&') this.#meet(node.right, source)
    } else if (node.kind === 'binary') {
      const { left, right, operator } = node
      const ofLeft = columnOf(left)
      const ofRight = columnOf(right)
      if (ofLeft !== null) this.#compare(ofLeft, operator, constant(right))
      else if (ofRight !== null)
        this.#compare(ofRight, mirrored[operator] ?? operator, constant(left))
    } else if (node.kind === 'call' && node.of !== null) {
      const args = spread(node.args.map(constant))
      const isOnFile = node.of.kind === 'name' && node.of.name === 'file'
      this.#call(isOnFile ? 'file' : columnOf(node.of), node.name, args, node.of.kind === 'call')
    }
  }

  #compare(id: string, operator: string, value: Value): void {
    if (value === null) return
    if (operator === '==') this.set(id, value)
    if (!id.startsWith('note.') || (typeof value !== 'number' && !is(value, 'date'))) return
    const step = typeof value === 'number' ? 1 : '1d'
    if (operator === '<=' || operator === '>=') this.set(id, value)
    if (operator === '<' || operator === '>')
      this.set(id, calculate(operator === '>' ? '+' : '-', value, step))
  }

  #call(id: string | null, name: string, args: readonly Value[], isListed: boolean): void {
    const [first] = args
    if (id === null || first === undefined) return
    if (id !== 'file') {
      if (name === 'contains' || name === 'containsAny') this.#add(id, [first], isListed)
      if (name === 'containsAll') this.#add(id, args, isListed)
      if (name === 'startsWith' || name === 'endsWith') this.set(id, first)
    } else if (name === 'hasTag') this.#add('file.tags', [first], true)
    else if (name === 'hasLink') this.#add('file.links', [first], true)
    else if (name === 'inFolder') this.set('file.folder', first)
    else if (name === 'hasProperty' && !this.#properties.has(textOf(first)))
      this.#properties.set(textOf(first), null)
  }

  #add(id: string, items: readonly Value[], isListed: boolean): void {
    const isTags = id === 'file.tags' || id === 'note.tags'
    const name = isTags ? 'tags' : id.slice(id.indexOf('.') + 1)
    if (id === 'file.links') {
      for (const item of items)
        if (item !== null) this.#links.push(textOf(this.#asLinks(linkIn(item, this.#scope))))
      return
    }
    if (!isTags && !id.startsWith('note.')) {
      this.set(id, items.map(textOf).join(' '))
      return
    }
    const before = spread([this.#properties.get(name) ?? null])
    const added = items.map((item) => (isTags ? tagName(item) : this.#asLinks(item)))
    const all = [...new Map([...before, ...added].map((item) => [textOf(item), item])).values()]
    const isText = propertyType(this.#scope.vault.files, name) === 'text'
    const isOne =
      isText && (all.length === 1 || (!isListed && all.every((item) => typeof item === 'string')))
    this.#properties.set(name, isOne ? all.map(textOf).join(' ') : all)
  }

  /** A file is written as a link: by its name if that finds it. */
  #asLinks(value: Value): Value {
    if (isList(value)) return value.map((item) => this.#asLinks(item))
    if (!is(value, 'file')) return value
    const short = linkNamed(value.name, null)
    const isFound = !/[#|[\]]/.test(value.name) && this.#scope.vault.resolve(short) === value
    return isFound
      ? short
      : linkNamed(
          linkPath(value)
            .replace(/ *[#|[\]]+ */g, ' ')
            .trim(),
          null,
        )
  }
}

function attemptValue(run: () => Value): Value {
  const value = attempt(run)
  return value instanceof Fault ? null : value
}

/** The id of the column that the expression reads, also through `list()` or `date()`. */
function columnOf(node: Expression): string | null {
  if (node.kind === 'name')
    return /^(?:this|file|note)$/.test(node.name) ? null : `note.${node.name}`
  if (node.kind === 'field' && node.of.kind === 'name' && /^(?:note|file)$/.test(node.of.name))
    return node.of.name === 'file' ? `file.${node.name.toLowerCase()}` : `note.${node.name}`
  const isWrapped = node.kind === 'call' && node.of === null && /^(?:list|date)$/.test(node.name)
  return isWrapped && node.args[0] !== undefined ? columnOf(node.args[0]) : null
}
