/**
 * The HTML shell of a webview. Its policy allows one script and nothing else: no network, inline
 * styles or images.
 * @param script the script's URI
 * @param nonce unique to each page
 */
export function pageHtml(script: string, nonce: string, language: string): string {
  const policy = `default-src 'none'; script-src 'nonce-${nonce}'`;
  return `<!DOCTYPE html>
<html lang="${language.replace(/[^\w-]/g, '')}">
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
