import type { Command } from './command.ts'
import { activity } from './commands/activity.ts'
import { backup } from './commands/backup.ts'
import { clip } from './commands/clip.ts'
import { collections } from './commands/collections.ts'
import { device, status } from './commands/device.ts'
import { doctor } from './commands/doctor.ts'
import { edit } from './commands/edit.ts'
import { encryption, lock, unlock } from './commands/encryption.ts'
import { eraseDeleted } from './commands/erase-deleted.ts'
import { exportNotes } from './commands/export.ts'
import { importNotes } from './commands/import.ts'
import { mcp } from './commands/mcp.ts'
import { pictures } from './commands/pictures.ts'
import { list, search, show, tasks } from './commands/read.ts'
import { replace } from './commands/replace.ts'
import { restore } from './commands/restore.ts'
import { service } from './commands/service.ts'
import { open, serve } from './commands/start.ts'
import { view } from './commands/view.ts'
import { add, append, today } from './commands/write.ts'

export const defaultCommand: Command = open

/** In the order of `quire --help`. */
export const commands: readonly Command[] = [
  open,
  serve,
  add,
  append,
  list,
  search,
  show,
  edit,
  replace,
  today,
  tasks,
  view,
  clip,
  mcp,
  importNotes,
  exportNotes,
  backup,
  restore,
  eraseDeleted,
  encryption,
  lock,
  unlock,
  status,
  activity,
  pictures,
  collections,
  device,
  doctor,
  service,
]
