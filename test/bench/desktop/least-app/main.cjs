/** The least Electron app: one window of Quire's size, with a row and a place to type. */
const { app, BrowserWindow } = require('electron')

app.whenReady().then(() => new BrowserWindow({ width: 1240, height: 820 }).loadFile('index.html'))
