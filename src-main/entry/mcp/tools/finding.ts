/** Searching, and the lists of notes, notebooks and tags. */
import { z } from 'zod'
import { searchLimitMax } from '../../../../src-shared/ipc/contract.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import { describeNote, fetchNotes } from '../notes.ts'
import { pageOf, paging, rowsNeeded, withShortValues } from '../pages.ts'
import { notebookArgument, tagArgument, tool } from '../tool.ts'

export const noteFilter = {
  notebook: notebookArgument
    .optional()
    .describe('Only notes in this notebook, or one nested in it'),
  tag: tagArgument.optional().describe('Only notes with this tag, or one nested in it'),
}

export const completeness = {
  complete: z.boolean().optional().describe('Wait for very long notes that are still being read'),
}

export const searchNotes = tool({
  name: 'search_notes',
  title: 'Search notes',
  description:
    'Searches titles, texts, tags and notebook names outside Trash, and returns an excerpt of each note, the best match first. All words must occur, so use few. Case is ignored, and a word also finds its plural and other spellings. If no note has all words, `partialMatches` lists those with most. To count or sort notes, use run_query.',
  effect: 'reads',
  input: {
    query: z
      .string()
      .trim()
      .min(1)
      .max(queryLengthMax)
      .describe(
        'Words, and any of: "a phrase", -without, (one OR other), tag:food, notebook:"Old notes", title:plum, task-todo:call, task-done:call, [status:draft] or [rating:>=6] for properties',
      ),
    forms: z.boolean().optional().describe('False finds the words only as they are typed'),
    ...paging,
  },
  async run({ query, forms, ...page }, device) {
    const limit = Math.min(rowsNeeded(page), searchLimitMax)
    const {
      notes,
      suggestion,
      partialMatches = [],
    } = await device.read('GET /v1/search', {
      query,
      forms,
      suggest: true,
      limit,
      dataNotes: true,
    })
    const rowOf = (note: (typeof notes)[number]) => ({
      ...describeNote(note),
      excerpt: note.excerpt || null,
    })
    const rows = notes.map(rowOf)
    if (partialMatches.length === 0) return pageOf(rows, page, { suggestion })
    // As one value of `pageOf`, the list would be cut short.
    return JSON.stringify({
      suggestion,
      results: [],
      partialMatches: partialMatches.map((note) =>
        withShortValues({ ...rowOf(note), missing: note.missing }),
      ),
    })
  },
})

export const listNotes = tool({
  name: 'list_notes',
  title: 'List notes',
  description:
    'Lists notes, the last edited first. Changes reorder the list, so get all pages before you make any.',
  effect: 'reads',
  input: {
    ...noteFilter,
    trashed: z.boolean().optional().describe('List Trash instead'),
    ...paging,
  },
  async run({ notebook, tag, trashed, ...page }, device) {
    const notes = await fetchNotes(device, { notebook, tag, trashed }, rowsNeeded(page))
    return pageOf(notes.map(describeNote), page)
  },
})

export const listNotebooks = tool({
  name: 'list_notebooks',
  title: 'List notebooks',
  description:
    'Lists the notebooks, which nest like folders. A count includes nested notebooks. A note may be in none.',
  effect: 'reads',
  input: paging,
  async run(page, device) {
    const { notebooks } = await device.read('GET /v1/notebooks', { dataNotes: true })
    return pageOf(notebooks, page, { total: notebooks.length })
  },
})

export const listTags = tool({
  name: 'list_tags',
  title: 'List tags',
  description:
    'Lists the tags by name, with the number of their notes. A count includes nested tags.',
  effect: 'reads',
  input: paging,
  async run(page, device) {
    const { tags } = await device.read('GET /v1/tags', { dataNotes: true })
    return pageOf(tags, page, { total: tags.length })
  },
})
