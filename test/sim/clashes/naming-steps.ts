/** Steps that change which names there are, in the window or through the API. */
import { joined, notebooks, pictureNames } from './draw.ts'
import { nameOf, pickNote, pickWay, type Step, type StepKind } from './step.ts'

const headingPattern = /^# .*$/m
const aliasesPattern = /^---\naliases: .*\n---\n/

async function rename(step: Step): Promise<void> {
  const note = pickNote(step)
  if (note === undefined) return
  const name = step.draw.title()
  const call = pickWay(step, 'links/rename', 'POST /v1/notes/{id}/rename')
  step.say(`renames ${nameOf(step, note)} to ${name} by ${call}`)
  await step.computer.call(call, { id: note.id, name })
}

async function patchTitle(step: Step): Promise<void> {
  const note = pickNote(step)
  if (note === undefined) return
  const title = step.draw.title()
  step.say(`sets the title of ${nameOf(step, note)} to ${title} by PATCH`)
  await step.computer.call('PATCH /v1/notes/{id}', { id: note.id, title })
}

async function changeFirstLine(step: Step): Promise<void> {
  const { draw, computer } = step
  const note = pickNote(step, ({ trashed, text }) => !trashed && headingPattern.test(text))
  if (note === undefined) return
  const { id } = note
  const title = draw.title()
  const isTyped = pickWay(step, 'typing', 'typing', 'PUT') === 'typing'
  const heading = (words: string) => (text: string) => text.replace(headingPattern, `# ${words}`)
  const how = isTyped ? 'typing' : 'PUT'
  step.say(`changes the first line of ${nameOf(step, note)} to ${title} by ${how}`)
  if (isTyped) {
    await computer.typeIn(id, heading(title.slice(0, 2)), heading(title))
    await computer.call('links/title-left', { id })
  } else
    await computer.call('PUT /v1/notes/{id}', {
      id,
      body: heading(title)(await computer.textOf(id)),
    })
}

async function changeAlias(step: Step): Promise<void> {
  const { draw, computer } = step
  const note = pickNote(step, ({ trashed, isCanvas }) => !trashed && !isCanvas)
  if (note === undefined) return
  const { id } = note
  const alias = draw.title()
  const isTyped = pickWay(step, 'typing', 'PUT') === 'typing'
  const change = (text: string) =>
    `---\naliases: [${alias}]\n---\n${text.replace(aliasesPattern, '')}`
  step.say(`sets the alias of ${nameOf(step, note)} to ${alias} by ${isTyped ? 'typing' : 'PUT'}`)
  if (isTyped) await computer.typeIn(id, change)
  else await computer.call('PUT /v1/notes/{id}', { id, body: change(await computer.textOf(id)) })
}

async function move(step: Step): Promise<void> {
  const note = pickNote(step)
  if (note === undefined) return
  const notebook = step.draw.pick([null, ...notebooks].filter((each) => each !== note.notebook))
  const call = pickWay(step, 'notes/edit', 'PATCH /v1/notes/{id}')
  step.say(`moves ${nameOf(step, note)} to ${notebook ?? 'no notebook'} by ${call}`)
  await step.computer.call(call, { id: note.id, notebook })
}

async function renameNotebook({ draw, computer, screen, say }: Step): Promise<void> {
  const [from, to] = draw.chance(50) ? notebooks : notebooks.toReversed()
  if (!screen.notes.some(({ notebook }) => notebook === from)) return
  const isWindow = draw.chance(50)
  say(`renames the notebook ${from} to ${to} ${isWindow ? 'in the window' : 'by the API'}`)
  if (isWindow) await computer.call('names/rename', { what: 'notebook', from, to })
  else await computer.call('POST /v1/notebooks/rename', { from, to })
}

async function trash(step: Step): Promise<void> {
  const note = pickNote(step)
  if (note === undefined) return
  const call = pickWay(step, 'notes/trash', 'DELETE /v1/notes/{id}')
  step.say(`moves ${nameOf(step, note)} to Trash by ${call}`)
  await step.computer.call(call, call === 'notes/trash' ? { ids: [note.id] } : { id: note.id })
}

async function restore(step: Step): Promise<void> {
  const note = pickNote(step, ({ trashed }) => trashed)
  if (note === undefined) return
  const call = pickWay(step, 'notes/restore', 'POST /v1/notes/{id}/restore')
  step.say(`restores ${nameOf(step, note)} by ${call}`)
  await step.computer.call(call, call === 'notes/restore' ? { ids: [note.id] } : { id: note.id })
}

async function renamePicture({ draw, computer, screen, ledger, say }: Step): Promise<void> {
  const picture = draw.among(screen.pictures, ({ hash }) => hash)
  if (picture === undefined) return
  const to = joined(draw.notebook(), draw.pick(pictureNames))
  say(`renames ${ledger.describe(picture.hash, screen)} to ${to}`)
  await computer.call('files/rename', { path: picture.path, to, queue: true })
}

async function trashOrRestorePicture({ draw, computer, screen, ledger, say }: Step): Promise<void> {
  const picture = draw.among(screen.pictures, ({ hash }) => hash)
  if (picture === undefined) return
  const { path, hash, isTrashed } = picture
  say(`${isTrashed ? 'restores' : 'deletes'} ${ledger.describe(hash, screen)}`)
  await computer.call('files/mark', { path, as: isTrashed ? 'kept' : 'trashed', queue: true })
}

export const namingSteps = {
  rename: { weight: 6, needs: ['renames'], play: rename },
  'patch-title': { weight: 1, needs: ['patches'], needsComputer: true, play: patchTitle },
  'first-line': { weight: 4, needs: ['first-lines'], play: changeFirstLine },
  alias: { weight: 3, needs: ['aliases'], play: changeAlias },
  move: { weight: 5, needs: ['moves'], play: move },
  'rename-notebook': { weight: 2, needs: ['moves'], needsComputer: true, play: renameNotebook },
  trash: { weight: 6, needs: ['trash'], play: trash },
  restore: { weight: 5, needs: ['trash'], play: restore },
  'rename-picture': {
    weight: 2,
    needs: ['pictures', 'renames'],
    needsComputer: true,
    play: renamePicture,
  },
  'trash-picture': {
    weight: 1,
    needs: ['pictures', 'trash'],
    needsComputer: true,
    play: trashOrRestorePicture,
  },
} satisfies Record<string, StepKind>
