import { decodeHTMLStrict } from 'entities/decode'

export const entityPattern = String.raw`&(?:#\d{1,7}|#[xX][\da-fA-F]{1,6}|\w{2,31});`
const entities = new RegExp(entityPattern, 'g')

/** Decodes numeric entities and all of HTML's named ones. Unknown ones stay as written. */
export function decodeEntities(text: string): string {
  return text.includes('&') ? text.replace(entities, (entity) => decodeHTMLStrict(entity)) : text
}
