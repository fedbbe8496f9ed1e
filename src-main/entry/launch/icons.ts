/**
 * Generates the desktop's and the phone's icons from src-renderer/icon.svg: `node src-main/entry/launch/icons.ts`. The results are committed, so that
 * builds do not need the SVG renderer.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Resvg } from '@resvg/resvg-js'
import { IconIcns, IconIco } from '@shockpkg/icon-encoder'

const root = resolve(import.meta.dirname, '../../..')
const resources = join(root, 'src-main/entry/shell/resources')
const drawing = readFileSync(join(root, 'src-renderer/icon.svg'), 'utf8')

/** What desktops look for under share/icons/hicolor. */
const linuxSizes = [16, 24, 32, 48, 64, 128, 256, 512]
const windowsSizes = [16, 24, 32, 48, 64, 128, 256]
/** ICNS type codes and their sizes in pixels. */
const macTypes = [
  ['ic04', 16],
  ['ic05', 32],
  ['ic11', 32],
  ['ic12', 64],
  ['ic07', 128],
  ['ic13', 256],
  ['ic08', 256],
  ['ic14', 512],
  ['ic09', 512],
  ['ic10', 1024],
] as const

function renderPng(svg: string, size: number): Uint8Array {
  return new Resvg(svg, { fitTo: { mode: 'width', value: size } }).render().asPng()
}

/** macOS icons have a margin of 10% on each side. */
const withMargin = drawing.replace('viewBox="0 0 32 32"', 'viewBox="-4 -4 40 40"')
/** macOS tints menu bar icons itself, so this one is black on transparent, without the background. */
const template = drawing
  .replace(/<rect[^>]*\/>/, '')
  .replaceAll('#fff', '#000')
  .replace('viewBox="0 0 32 32"', 'viewBox="6 6 20 20"')

mkdirSync(join(resources, 'icons'), { recursive: true })
mkdirSync(join(resources, 'tray'), { recursive: true })
for (const size of linuxSizes) {
  writeFileSync(join(resources, 'icons', `${size}x${size}.png`), renderPng(drawing, size))
}
const ico = new IconIco()
for (const size of windowsSizes) await ico.addFromPng(renderPng(drawing, size))
writeFileSync(join(resources, 'icon.ico'), ico.encode())
const icns = new IconIcns()
for (const [type, size] of macTypes) await icns.addFromPng(renderPng(withMargin, size), [type])
writeFileSync(join(resources, 'icon.icns'), icns.encode())
for (const [name, svg, size] of [
  ['tray.png', drawing, 24],
  ['tray@2x.png', drawing, 48],
  ['trayTemplate.png', template, 18],
  ['trayTemplate@2x.png', template, 36],
] as const) {
  writeFileSync(join(resources, 'tray', name), renderPng(svg, size))
}

/** A phone cuts an icon to a shape of its own. */
const filled = drawing.replace(' rx="7"', '')
const phoneIcons = join(root, 'src-renderer/phone/public/icons')
mkdirSync(phoneIcons, { recursive: true })
for (const [name, svg, size] of [
  ['rounded', drawing, 192],
  ['rounded', drawing, 512],
  ['filled', filled, 180],
  ['filled', filled, 512],
] as const) {
  writeFileSync(join(phoneIcons, `${name}-${size}.png`), renderPng(svg, size))
}
