import { execFileSync } from 'node:child_process'

/** Saves a picture of the manual, which every install contains. A palette of 256 colors makes the file much smaller. */
export function savePicture(file: string, input: Buffer): void {
  execFileSync('convert', ['-', '-strip', '+dither', '-colors', '256', `PNG8:${file}`], { input })
}
