/** `node` with this file and the names of stories runs their releases, and stores each as NAME.json.gz beside it. */
import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import {
  attachedCanvases,
  mirroredAttachments,
  mirroredTemplates,
  mirroredVault,
  scriptedCanvases,
} from './canvas-stories.ts'
import { importedPages, twoRecoveries, waitingContents } from './other-stories.ts'
import { Stage } from './stage.ts'
import { type Story, storyPath } from './story.ts'
import { carriedVersions, ownAndCarriedEdits, parcels, waitingVersions } from './trip-stories.ts'

const stories: Record<string, (stage: Stage) => Promise<Story>> = {
  'parcels-0.4.0': parcels,
  'outbox-0.6.0': ownAndCarriedEdits,
  'waiting-versions-0.7.0': waitingVersions,
  'carried-versions-0.7.0': carriedVersions,
  'attached-canvases-0.5.0': attachedCanvases,
  'scripted-canvases-0.5.0': scriptedCanvases,
  'mirrored-attachments-0.5.0': mirroredAttachments,
  'mirrored-vault-0.5.0': (stage) => mirroredVault(stage, '0.5.0'),
  'mirrored-vault-0.6.0': (stage) => mirroredVault(stage, '0.6.0'),
  'mirrored-templates-0.6.0': mirroredTemplates,
  'imported-pages-0.5.0': importedPages,
  'two-recoveries-0.6.0': twoRecoveries,
  'waiting-contents-0.8.0': waitingContents,
}
const names = Object.keys(stories)

const chosen = process.argv.slice(2)
if (chosen.length === 0 || chosen.some((name) => !names.includes(name)))
  throw new Error(`Name one or more of these stories: ${names.join(' ')}`)

for (const name of chosen) {
  const stage = new Stage(29_500 + 5 * names.indexOf(name))
  try {
    const story = await stories[name](stage)
    writeFileSync(storyPath(name), gzipSync(JSON.stringify(story), { level: 9 }))
    console.log(`Stored ${name}`)
  } finally {
    await stage.close()
  }
}
