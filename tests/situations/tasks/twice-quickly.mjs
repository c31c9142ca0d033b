// It does its work on two pages, without a pause between them.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
    await page.goto('/second');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
