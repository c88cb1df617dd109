/**
 * The HTML shell of a webview. Its policy allows one script and nothing else: no network, inline
 * styles or images.
 * @param script the script's URI
 * @param nonce unique to each page
 * @param silentHost the notice of `watchHost`
 */
export function pageHtml(
  script: string,
  nonce: string,
  language: string,
  silentHost?: string,
): string {
  const policy = `default-src 'none'; script-src 'nonce-${nonce}'`;
  const notice = silentHost?.replace(/[&"<]/g, (character) => `&#${character.charCodeAt(0)};`);
  return `<!DOCTYPE html>
<html lang="${language.replace(/[^\w-]/g, '')}"${notice === undefined ? '' : ` data-silent-host="${notice}"`}>
  <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="${policy}">
    <title>CloudHSM</title>
  </head>
  <body>
    <script nonce="${nonce}" src="${script}"></script>
  </body>
</html>
`;
}
