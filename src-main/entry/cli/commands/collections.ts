/** `quire collections`: the list, and its changes for a machine without a screen. */
import { resolve } from 'node:path'
import type { CollectionChange } from '../../../../src-shared/ipc/collections.ts'
import {
  type Collection,
  type CollectionList,
  isMissing,
  isSameName,
  listProblem,
  readCollections,
  shownName,
} from '../../collections/list.ts'
import { platformDataDir } from '../../serve/options.ts'
import { type Command, CommandError, type Context, orExit } from '../command.ts'
import { withDevice } from '../connection.ts'
import { formatCount, printableField, quoteTitle, shellWord } from '../printable.ts'

const create: Command = {
  usage: 'new <name>',
  summary: 'make a new, empty collection',
  examples: ['collections new Work'],
  async run(context, [name = '']) {
    await change(context, { kind: 'create', name })
    context.out.notice(`Open it with: quire --collection ${shellWord(name.trim())}`)
  },
}

const add: Command = {
  usage: 'add <name> <folder>',
  summary: 'put an existing data folder on the list',
  examples: ['collections add Work /srv/quire-work'],
  run: (context, [name = '', folder = '']) =>
    change(context, { kind: 'add', name, dataDir: resolve(context.cwd, folder) }),
}

const rename: Command = {
  usage: 'rename <name> <new-name>',
  summary: 'rename a collection on this computer',
  examples: ['collections rename "My notes" Private'],
  run: (context, [old = '', name = '']) =>
    change(context, { kind: 'rename', name, dataDir: named(context, old).dataDir }),
}

const remove: Command = {
  usage: 'remove <name>',
  summary: 'take a collection off the list; nothing is deleted',
  examples: ['collections remove Work'],
  async run(context, [name = '']) {
    const { dataDir } = named(context, name)
    await change(context, { kind: 'remove', dataDir })
    const { out } = context
    out.notice(`Nothing was deleted or stopped. Its notes stay in ${printableField(dataDir)}.`)
    const others = await countOtherDevices({ ...context, dataDir })
    if (others === 0) return
    const who =
      others === null ? 'Other devices may' : `${formatCount(others, 'other device')} will`
    out.notice(`${who} still count on it for a majority, until you remove it there.`)
  },
}

export const collections: Command = {
  usage: 'collections',
  summary: 'list your collections, which keep notes apart',
  details: 'Every command takes --collection NAME.',
  examples: ['collections', 'collections new Work'],
  subcommands: [create, add, rename, remove],
  async run(context) {
    const list = readList(context)
    const all = list.all.map((each) => ({
      name: shownName(each),
      dataDir: each.dataDir,
      isDefault: each === list.all[0],
      isMissing: isMissing(list, each.dataDir),
    }))
    const rows = all.map(({ name, dataDir, isDefault, isMissing }) => {
      return [name, dataDir, isDefault ? 'default' : isMissing ? 'missing' : '']
    })
    context.out.table(all, rows)
    const problem = listProblem(list)
    if (problem !== null) throw new CommandError(problem)
  },
}

function readList({ platform, env }: Context): CollectionList {
  return readCollections(platformDataDir(platform, env))
}

/** Also one whose folder is missing. */
function named(context: Context, name: string): Collection {
  const list = readList(context)
  const found = list.all.find((each) => isSameName(shownName(each), name))
  if (found !== undefined) return found
  throw new CommandError(listProblem(list) ?? `There is no collection ${quoteTitle(name)}.`)
}

/** Prints the folder of the collection. */
async function change({ platform, env, out }: Context, wanted: CollectionChange): Promise<void> {
  const { changeCollections } = await import('../../collections/changes.ts')
  const dataDir = orExit(await changeCollections(platformDataDir(platform, env), wanted))
  out.table({ dataDir }, [[dataDir]])
}

/** Null: the folder is missing, or can't be opened. */
function countOtherDevices(context: Context): Promise<number | null> {
  return withDevice(context, async ({ api }) => {
    const { members, device } = await api.call('GET /v1/status')
    if (device.role === 'removed') return 0
    return members.filter(({ removed, isSelf }) => !removed && !isSelf).length
  }).catch(() => null)
}
