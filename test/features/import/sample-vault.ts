/** A small vault, and variations of it. */
import type { Files } from './exports.ts'

export const soup =
  'Tomato soup for four\n\n![[tomato.png]]\n\nSimmer for an hour, then add basil.\n'
export const rome = 'Three days in Rome\n\n![](forum.jpg)\n\nBook the train and the museum.\n'
export const inbox = 'Call the dentist about Monday\n\nReturn the library books\n'

export const vault = {
  'Inbox.md': inbox,
  'Food/Soup.md': soup,
  'Trips/Rome.md': rome,
  'Trips/forum.jpg': 'forum',
  'img/tomato.png': 'tomato',
}

export const vaultPaths = ['Food/Soup', 'Inbox', 'Trips/Rome']

export function without(files: Files, ...paths: string[]): Files {
  return Object.fromEntries(Object.entries(files).filter(([path]) => !paths.includes(path)))
}

export function below(top: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([path, data]) => [`${top}/${path}`, data]))
}
