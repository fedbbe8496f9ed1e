/** The licenses that Excalidraw's package, its fonts, its Radix packages and React Flow's runtime come without. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Undefined for any other package. */
export function missingLicense(name: string, mitTerms: string): string | undefined {
  if (name === '@excalidraw/excalidraw') return `Copyright (c) 2020 Excalidraw\n\n${mitTerms}`
  if (name === 'react-compiler-runtime')
    return `Copyright (c) Meta Platforms, Inc. and affiliates.\n\n${mitTerms}`
  return name.startsWith('@radix-ui/') ? `Copyright (c) 2022 WorkOS\n\n${mitTerms}` : undefined
}

/** The copyright lines are those in the fonts' own name tables. */
const openFonts = [
  "Assistant: Copyright 2020 The Assistant Project Authors. Copyright 2010 The Source Sans Pro Authors, with Reserved Font Name 'Source'.",
  'Cascadia Code: © 2020 Microsoft Corporation.',
  'Excalifont: Copyright (c) 2024 by Excalidraw.',
  'Lilita One: Copyright (c) 2011 Juan Montoreano, with Reserved Font Names "Lilita One".',
  'Nunito: Copyright 2014 The Nunito Project Authors.',
  'Virgil: Copyright (c) 2011 by Your Own Font Foundry.',
]

const comicShanns = [
  'Copyright (c) 2018 Shannon Miwa',
  'Copyright (c) 2023 Jesus Gonzalez',
  'Copyright (c) 2023 Rodrigo Batista de Moraes',
  'Copyright (c) 2024 Fini Jastrow',
  'Copyright (c) 2024 Kyle Beechly',
]

export function drawingFontNotices(root: string, mitTerms: string): readonly string[] {
  const inter = readFileSync(join(root, 'node_modules/@fontsource-variable/inter/LICENSE'), 'utf8')
  const openFontTerms = inter.slice(inter.indexOf('This Font Software is licensed')).trim()
  return [
    `Fonts, in @excalidraw/excalidraw\n\n${openFonts.join('\n')}\n\n${openFontTerms}`,
    `Comic Shanns, in @excalidraw/excalidraw\n\n${comicShanns.join('\n')}\n\n${mitTerms}`,
  ]
}
