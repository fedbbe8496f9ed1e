/** Pictures of known texts, drawn by Chromium: ten looks in each of three languages. Chinese needs a font on the system. */
import { chromium } from '@playwright/test'
import type { PictureLanguage } from '../../../src-shared/files/picture-text.ts'
import { findChromium } from '../../e2e/support/chromium.ts'

export interface KnownPicture {
  readonly name: string
  readonly language: PictureLanguage
  readonly isPhoto: boolean
  readonly lines: readonly string[]
  readonly bytes: Buffer
}

const texts: Record<PictureLanguage, readonly string[]> = {
  eng: [
    'The ferry to the northern islands leaves at 7:45 from pier twelve.',
    'Please return the borrowed ladder before Thursday evening.',
    'Invoice 20481 covers three boxes of roof slates and delivery.',
    'Knead the dough for ten minutes, then let it rest overnight.',
    'Our quarterly budget meeting moved to the small library room.',
    'Warranty claims require the original receipt and serial number.',
    'Water the tomatoes twice a week unless heavy rain is forecast.',
    'Margaret suggested painting the hallway a lighter shade of green.',
    'The backup finished with 312 files copied and none skipped.',
    'Passengers with bicycles should board through the rear door.',
  ],
  deu: [
    'Die Fähre zu den nördlichen Inseln legt um 7:45 am Südkai ab.',
    'Bitte bring die geliehene Leiter bis Donnerstag zurück.',
    'Rechnung 20481 umfasst drei Kisten Dachschiefer samt Lieferung.',
    'Den Teig zehn Minuten kneten und über Nacht ruhen lassen.',
    'Unsere Besprechung findet künftig im großen Lesesaal statt.',
    'Für die Gewährleistung genügen Kassenbon und Seriennummer.',
    'Tomaten zweimal wöchentlich gießen, außer bei starkem Regen.',
    'Jürgen möchte den Flur in einem helleren Grün streichen.',
    'Die Sicherung hat 312 Dateien kopiert und keine ausgelassen.',
    'Fahrgäste mit Fahrrädern steigen an der hinteren Tür ein.',
  ],
  chi_sim: [
    '开往北方岛屿的渡轮早上七点从十二号码头出发。',
    '请在星期四晚上之前归还借走的梯子。',
    '这张发票包括三箱屋顶材料以及运输费用。',
    '把面团揉十分钟，然后放在冰箱里过夜。',
    '我们的季度预算会议改在图书馆举行。',
    '申请保修需要提供原始收据和产品编号。',
    '如果没有大雨，每周给西红柿浇两次水。',
    '王老师建议把走廊刷成更浅的绿色。',
    '备份已经完成，所有文件都复制成功。',
    '携带自行车的乘客请从后门上车。',
  ],
}

interface Look {
  /** Of the element that holds the lines, and of the page around it. */
  readonly text: string
  readonly page: string
  /** Makes it a photo: what lies over it, besides the sensor's noise. */
  readonly light?: string
}

const paper = 'background:#eee9dc;color:#2a2826;padding:50px;margin:50px;'
const looks: Record<string, Look> = {
  'light window': { text: 'font:14px/1.6 sans-serif;color:#222', page: 'background:#fff' },
  'dark window': { text: 'font:14px/1.6 sans-serif;color:#ccc', page: 'background:#1e1f24' },
  'small print': { text: 'font:12px/1.5 Nimbus Sans;color:#666', page: 'background:#f6f6f6' },
  terminal: { text: 'font:14px/1.3 monospace;color:#6e6', page: 'background:#000' },
  chat: {
    text: 'font:15px/1.4 Nimbus Sans;p{width:fit-content;padding:8px 14px;margin:8px;border-radius:14px;background:#e6e6ea}p:nth-child(odd){margin-left:auto;background:#1a73e8;color:#fff}',
    page: 'background:#fff',
  },
  'book page': {
    text: `${paper}font:27px/1.6 P052;rotate:1deg;filter:blur(.7px)`,
    page: 'background:#6b5138',
    light: 'radial-gradient(transparent 40%,#0005)',
  },
  'page in shadow': {
    text: `${paper}font:28px/1.6 Nimbus Roman;rotate:-1.5deg;filter:blur(.6px)`,
    page: 'background:#444',
    light: 'linear-gradient(100deg,transparent 40%,#000a 58%)',
  },
  'slanted page': {
    text: `${paper}font:26px/1.7 C059;transform:perspective(1400px) rotateX(14deg) rotateY(-7deg) rotate(3deg);filter:blur(.8px)`,
    page: 'background:#8a7a66',
    light: 'linear-gradient(transparent,#0004)',
  },
  'faded receipt': {
    text: `${paper}font:bold 22px/1.6 Nimbus Mono PS;color:#777;rotate:-2deg;filter:blur(.7px)`,
    page: 'background:#2c3a33',
    light: 'linear-gradient(20deg,#0004,transparent)',
  },
  whiteboard: {
    text: 'font:italic 28px/1.9 URW Gothic;color:#1c3f9c;margin:50px;rotate:2deg;filter:blur(.8px);p:nth-child(even){color:#b22}',
    page: 'background:#d5d9da',
    light: 'radial-gradient(at 70% 30%,#fff9,transparent 30%,#0005)',
  },
}

const linesPerPicture = 6
const noise =
  '<svg style="position:fixed;inset:0;opacity:.18" width="100%" height="100%"><filter id="n"><feTurbulence type="fractalNoise" baseFrequency=".6"/></filter><rect width="100%" height="100%" filter="url(#n)"/></svg>'

function pageOf({ text, page, light }: Look, lines: readonly string[]): string {
  const over = light && `<div style="position:fixed;inset:0;background:${light}"></div>${noise}`
  const paragraphs = lines.map((line) => `<p>${line}</p>`).join('')
  return `<style>body{margin:16px;${page}}p{margin:0}main{${text}}</style><main>${paragraphs}</main>${over ?? ''}`
}

export async function knownPictures(): Promise<KnownPicture[]> {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  const page = await browser.newPage()
  const pictures: KnownPicture[] = []
  for (const language of Object.keys(texts) as PictureLanguage[]) {
    for (const [at, [name, look]] of Object.entries(looks).entries()) {
      const lines = [...texts[language], ...texts[language]].slice(at, at + linesPerPicture)
      const isPhoto = look.light !== undefined
      await page.setViewportSize(
        isPhoto ? { width: 1200, height: 600 } : { width: 720, height: 320 },
      )
      await page.setContent(pageOf(look, lines))
      const bytes = await page.screenshot(isPhoto ? { type: 'jpeg', quality: 70 } : {})
      pictures.push({ name: `${language} ${name}`, language, isPhoto, lines, bytes })
    }
  }
  await browser.close()
  return pictures
}

/** What a person might search for: words of three letters or more, and pairs of Chinese characters. */
export function wordsOf(lines: readonly string[]): string[] {
  return [...new Set(lines.join(' ').match(/\p{sc=Han}{2}|[\p{sc=Latn}\d]{3,}/gu))]
}
