export const archiveName = /\.(zip|tar|tgz|tar\.gz|enex\.gz)$/i
/** Archives that are exports themselves, wherever they are. Others are attachments, unless there are no notes beside them. */
export const exportArchive = /\.(jex|bear2bk|bearnote|textpack)$/i

/** Notion and Google split a large export. */
export const exportPart = /(^|[/-])Part-\d+\.zip$|(^|\/)takeout-[^/]*-\d{3}\.(zip|tgz)$/i
export const officeName =
  /\.(do[ct][xm]?|xl[st][xmb]?|p[op][st][xm]?|ppsx?|f?o[dt][tspg]|rtf|pages|numbers|key|vsdx?)$/i

export function isArchiveName(path: string): boolean {
  return archiveName.test(path) || exportArchive.test(path)
}

/** Whether a file of this name may hold notes. An importer leaves such a file to the others, unless it knows it for its own. */
export function isDocumentName(path: string): boolean {
  return /\.(md|markdown|mdown|mkd|txt|x?html?|json|enex|org|one|onepkg)$/i.test(path)
}
