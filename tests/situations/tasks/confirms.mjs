// It says yes to every dialog, as one does for a confirm().
export default async function (page) {
    page.once('dialog', (dialog) => dialog.accept().catch(() => {}));
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
