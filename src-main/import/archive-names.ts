export const archiveName = /\.(zip|tar|tgz|tar\.gz|enex\.gz)$/i
/** Archives that are exports themselves, wherever they are. Others are attachments, unless there are no notes beside them. */
export const exportArchive = /\.(jex|bear2bk|bearnote|textpack)$/i

export function isArchiveName(path: string): boolean {
  return archiveName.test(path) || exportArchive.test(path)
}
