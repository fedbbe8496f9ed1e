/** Other apps play a video that a note embeds from the web. Here it is a link, because nothing loads by itself. */

const sites =
  /(?:^|\.)(?:youtube(?:-nocookie)?\.com|youtu\.be|vimeo\.com|bilibili\.com|dailymotion\.com|loom\.com|twitch\.tv|tiktok\.com|twitter\.com|x\.com)$/
const playable = /\.(?:mp4|m4v|mov|webm|mkv|ogv|mp3|m4a|ogg|wav|flac)$/i
const picture = /\.(?:png|jpe?g|gif|webp|avif|svg)$/i

/** The sites also serve thumbnails, which are pictures. */
export function isVideoAddress(address: string): boolean {
  if (!/^https?:\/\//i.test(address) || !URL.canParse(address)) return false
  const { hostname, pathname } = new URL(address)
  return playable.test(pathname) || (sites.test(hostname) && !picture.test(pathname))
}

const player =
  /<(?:iframe|video|audio|source|embed)\s(?:[^<>]*?\s)?src\s*=\s*["']?((?:https?:)?\/\/[^\s"'<>]+)[^<>]*>/gi

/** Replaces the frames and players that show something from the web by links. */
export function withPlayersAsLinks(html: string): string {
  return html.replace(player, (_tag, src: string) => {
    const address = src.startsWith('//') ? `https:${src}` : src
    return `<a href="${address}">${address}</a>`
  })
}
