/** Drawings for tests, as Quire and as Obsidian's plug-in write them. */
import lzString from 'lz-string'
import type { DrawingElement } from '../../../src-shared/drawings/element.ts'
import { type Drawing, readDrawing } from '../../../src-shared/drawings/read.ts'
import {
  type DrawingEdit,
  newDrawingText,
  writeDrawing,
} from '../../../src-shared/drawings/write.ts'

export const idOf = (name: string): string => name.padEnd(8, '_')

export function shape(name: string, more: object = {}): DrawingElement {
  const box = { x: 10, y: 20, width: 100, height: 50, strokeColor: '#1e1e1e' }
  return { id: idOf(name), type: 'rectangle', ...box, version: 1, versionNonce: 500, ...more }
}

export function stroke(name: string): DrawingElement {
  const points = Array.from({ length: 12 }, (_, at) => [at * 1.5, (at * name.length) % 7])
  return shape(name, { type: 'freedraw', points })
}

export function label(name: string, text: string, more: object = {}): DrawingElement {
  return shape(name, { type: 'text', text, rawText: text, originalText: text, ...more })
}

export function read(text: string): Drawing {
  const drawing = readDrawing(text)
  if (!drawing.ok) throw new Error(`The drawing is unreadable:\n${text}`)
  return drawing.value
}

export const namesIn = (text: string): string[] =>
  read(text).elements.map(({ id }) => id.replace(/_+$/, ''))

export const textsIn = (text: string): unknown[] =>
  read(text).elements.flatMap((each) => (each.type === 'text' ? [each.originalText] : []))

export const elementIn = (text: string, name: string): DrawingElement | undefined =>
  read(text).elements.find(({ id }) => id === idOf(name))

export function edited(
  text: string,
  change: (elements: readonly DrawingElement[]) => readonly DrawingElement[],
  more: Partial<DrawingEdit> = {},
): string {
  const loaded = read(text).elements
  const written = writeDrawing(text, { loaded, elements: change(loaded), ...more })
  if (!written.ok) throw new Error('The drawing is unreadable.')
  return written.value
}

export const adding = (text: string, ...added: readonly DrawingElement[]): string =>
  edited(text, (all) => [...all, ...added])

export const removing = (text: string, ...names: readonly string[]): string =>
  edited(text, (all) => all.filter(({ id }) => !names.map(idOf).includes(id)))

export const changing = (text: string, name: string, values: object): string =>
  edited(text, (all) => all.map((each) => (each.id === idOf(name) ? { ...each, ...values } : each)))

export const retyping = (text: string, name: string, typed: string, more: object = {}): string =>
  changing(text, name, { text: typed, originalText: typed, ...more })

export const drawingOf = (elements: readonly DrawingElement[]): string =>
  adding(newDrawingText(), ...elements)

export interface PluginOptions {
  readonly isCompressed?: boolean
  /** `#` for `##`, and no heading above the sections. */
  readonly isOld?: boolean
  readonly markdown?: string
  /** The lines of Embedded Files. */
  readonly files?: readonly string[]
}

export function pluginFile(
  elements: readonly DrawingElement[],
  { isCompressed = true, isOld = false, markdown = '', files = [] }: PluginOptions = {},
): string {
  const appState = { theme: 'light', scrollX: elements.length }
  const scene = { type: 'excalidraw', version: 2, source: 'plug-in', elements, appState, files: {} }
  const json = JSON.stringify(scene, null, '\t')
  const data = isCompressed
    ? lzString.compressToBase64(json).replace(/.{256}(?!$)/g, '$&\n\n')
    : json
  const live = elements.filter((each) => each.isDeleted !== true)
  const texts = live.flatMap((each) => (each.type === 'text' ? `${each.rawText} ^${each.id}` : []))
  const links = live.flatMap((each) => (each.link ? `${each.id}: ${each.link}` : []))
  const mark = isOld ? '#' : '##'
  const section = (name: string, lines: readonly string[]) =>
    `${mark} ${name}\n${lines.map((line) => `${line}\n\n`).join('')}`
  return [
    '---\n\nexcalidraw-plugin: parsed\ntags: [excalidraw]\n\n---\n',
    `==⚠  Switch to EXCALIDRAW to see this document. ⚠==\n\n${markdown}\n`,
    isOld ? '' : '# Excalidraw Data\n\n',
    section('Text Elements', texts),
    links.length === 0 ? '' : section('Element Links', links),
    files.length === 0 ? '' : section(isOld ? 'Embedded files' : 'Embedded Files', files),
    `%%\n${mark} Drawing\n\`\`\`${isCompressed ? 'compressed-json' : 'json'}\n${data}\n\`\`\`\n%%`,
  ].join('')
}
