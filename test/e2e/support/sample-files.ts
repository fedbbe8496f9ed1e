import { samplePdf } from '../../support/sample-pdfs.ts'
import type { TestDevice } from './test-device.ts'

const drawing = (width: number, height: number, hue: number): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 100 100" preserveAspectRatio="none"><path fill="hsl(${hue} 55% 82%)" d="M0 0h100v100H0z"/><path fill="hsl(${hue + 40} 35% 40%)" d="M0 100V70l25-30 25 35 20-20 30 30v15z"/></svg>`

/** Pictures of several shapes, and documents. Two notes use `coast.svg`, and none uses `receipt.pdf`. */
export async function addFiles(device: TestDevice): Promise<void> {
  await device.attach('coast.svg', drawing(900, 600, 190))
  await device.attach('the old lighthouse, seen from the ferry.svg', drawing(400, 700, 20))
  await device.attach('panorama.svg', drawing(1600, 400, 90))
  await device.attach('timetable.pdf', samplePdf('chromium'))
  await device.attach('receipt.pdf', samplePdf('reportlab-chinese'))
  const links = ['coast.svg', 'the old lighthouse, seen from the ferry.svg', 'timetable.pdf']
  await device.addAll([
    { body: `A week on the island\n\n${links.map((link) => `![[${link}]]\n`).join('')}`, age: 900 },
    { body: 'Pictures to print\n\n![](coast.svg)\n![](panorama.svg)\n', age: 901 },
  ])
}
