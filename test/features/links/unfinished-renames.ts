/** The data folders that releases leave when they are killed during a rename. */
import { join } from 'node:path'

export const fixturePath = join(import.meta.dirname, 'unfinished-renames.json.br')

export interface Image {
  readonly release: string
  readonly kind: keyof typeof renamed
  /** In base64. */
  readonly files: Record<string, string>
}

export const names = { note: 'Plan', notebook: 'Work', tag: 'trip' }
/** A rename into its own tree shows if any part of it is made twice. */
export const renamed = { note: 'Budget', notebook: 'Work/Old', tag: 'trip/old' }

export function notesWith({ note, notebook, tag }: typeof names) {
  return [
    { title: note, notebook, tags: [tag], body: 'Text' },
    {
      title: 'Home',
      notebook: null,
      tags: [],
      body: `[[${notebook}/${note}]] #${tag} #${tag}/old`,
    },
  ]
}
