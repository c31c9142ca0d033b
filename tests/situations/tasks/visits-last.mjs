// It does its work, and then looks at another page.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
    await page.goto('/news');
}
