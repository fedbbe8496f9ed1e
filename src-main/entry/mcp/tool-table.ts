import type { Tool } from './tool.ts'
import { listNotebooks, listNotes, listTags, searchNotes } from './tools/finding.ts'
import {
  editTags,
  moveNote,
  removeProperty,
  renameNote,
  restoreNote,
  setProperty,
  trashNote,
} from './tools/organizing.ts'
import { listBacklinks, listLinks, readNote } from './tools/reading.ts'
import { checkTask, listTasks } from './tools/tasks.ts'
import { runQuery, runView } from './tools/views.ts'
import { appendToNote, createNote, dailyNote, editNote } from './tools/writing.ts'

/** In the order in which a client lists them. */
export const tools: readonly Tool[] = [
  searchNotes,
  readNote,
  listNotes,
  listNotebooks,
  listTags,
  listBacklinks,
  listLinks,
  listTasks,
  runView,
  runQuery,
  createNote,
  editNote,
  appendToNote,
  dailyNote,
  checkTask,
  setProperty,
  removeProperty,
  editTags,
  renameNote,
  moveNote,
  trashNote,
  restoreNote,
]
