/** Every way to type into a note. A new field adds one row to `fields`, and then meets every mishap in every shell. */

import { expect, type Page } from '@playwright/test'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { drawingText } from '../../support/drawing-samples.ts'

export interface Field {
  readonly name: string
  /** The text of the note in which the field is. Its views list a note with this tag. Null: the desktop's quick note. */
  readonly body: ((tag: string) => string) | null
  readonly dataKind?: DataKind
  /** Puts the cursor into the field. */
  enter(page: Page): Promise<void>
  /** What exactly one note holds once the words are saved, in the form of `describeNote`. */
  saved(words: string): string
  /** Each key is an edit of the note's text, so there is no draft. */
  readonly isText?: true
  readonly isNumber?: true
}

const plain = () => 'Call the plumber.\n\nThen: '
const properties = () => '---\nstatus: open\nprice: 7\nguests: [Anna]\n---\nCall the plumber.'
const view = (keys: string) => (tag: string) =>
  `Jobs\n\n\`\`\`base\nfilters: file.hasTag("${tag}")\nviews:\n  - {name: Jobs, ${keys}}\n\`\`\`\n\nThe end.`
const drawing = () => drawingText([])

const text = (page: Page) => page.locator('.cm-content[contenteditable="true"]')
const replacing = (label: string) => async (page: Page) => {
  await page.getByLabel(label, { exact: true }).click()
  await page.keyboard.press('ControlOrMeta+a')
}

export const fields: readonly Field[] = [
  {
    name: 'text',
    body: plain,
    enter: (page) => text(page).press('ControlOrMeta+End'),
    saved: (words) => `Then: ${words}\n`,
    isText: true,
  },
  {
    name: 'title',
    body: plain,
    enter: async (page) => {
      await text(page).press('F2')
      await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
    },
    saved: (words) => `title=${words}\n`,
  },
  {
    name: 'tag',
    body: plain,
    enter: (page) => page.getByRole('button', { name: 'Tag', exact: true }).click(),
    saved: (words) => `tags=${words}\n`,
  },
  {
    name: 'property value',
    body: properties,
    enter: replacing('price'),
    saved: (words) => `status: open\nprice: ${words}\n`,
    isNumber: true,
  },
  {
    name: 'property name',
    body: properties,
    enter: replacing('Name of status'),
    saved: (words) => `---\n${words}: open\n`,
  },
  {
    name: 'property item',
    body: properties,
    enter: replacing('Add to guests'),
    saved: (words) => `guests: [Anna, ${words}]\n`,
  },
  {
    name: 'cell',
    body: view('type: table, order: [status, file.name]'),
    enter: async (page) => {
      await page.getByRole('gridcell', { name: 'open', exact: true }).click()
      await page.locator('.cell-editor textarea').press('ControlOrMeta+a')
    },
    saved: (words) => `status: ${words}\n---\nFix the sink.`,
  },
  {
    name: 'board card',
    body: view('type: board, groupBy: status'),
    enter: (page) => page.getByRole('button', { name: 'New note in “open”' }).click(),
    saved: (words) => `status: open\n---\n${words}\n`,
  },
  {
    name: 'drawing',
    body: drawing,
    enter: async (page) => {
      const editor = page.locator('.excalidraw-wysiwyg')
      // The canvas shows before it takes clicks.
      await expect(async () => {
        if (!(await editor.isVisible())) await page.locator('canvas.interactive').dblclick()
        await expect(editor).toBeFocused({ timeout: 2_000 })
      }).toPass()
    },
    saved: (words) => `\n${words} ^`,
    isText: true,
  },
  {
    name: 'canvas card',
    body: () => canvasText([card('Pack:')]),
    dataKind: 'canvas',
    enter: async (page) => {
      await page.locator('.react-flow__node').dblclick()
      await expect(page.getByLabel('Card text')).toBeFocused()
    },
    saved: (words) => `"text":"Pack:${words}"`,
    isText: true,
  },
  {
    name: 'quick note',
    body: null,
    enter: (page) => text(page).focus(),
    saved: (words) => `tags=\n${words}\n`,
    isText: true,
  },
]
